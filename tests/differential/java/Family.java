// What the recorder of a family of recordings implements.

import com.fasterxml.jackson.databind.node.ObjectNode;

interface Family {
    /** Runs the case and adds what happened. Each case has its own instance and thread. */
    void record(Run run, ObjectNode recording) throws Exception;
}
