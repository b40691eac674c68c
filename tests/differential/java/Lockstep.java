// Runs a step that affects a whole broker once, when every case that is still running has asked for it.

import java.util.concurrent.Phaser;

final class Lockstep extends Phaser {
    interface Action {
        void run() throws Exception;
    }

    private volatile Action action;
    private volatile Exception failure;
    /** When the last action began, by System.nanoTime. */
    volatile long begun;

    Lockstep(int cases) {
        super(cases);
    }

    void together(Action wanted) throws Exception {
        action = wanted;
        arriveAndAwaitAdvance();
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    protected boolean onAdvance(int phase, int cases) {
        try {
            if (cases > 0) {
                begun = System.nanoTime();
                action.run();
            }
        } catch (Exception thrown) {
            failure = thrown;
        }
        return cases == 0;
    }
}
