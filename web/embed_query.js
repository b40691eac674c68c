// Turns the query of a frame's URL into the attributes of its widget.
// @ts-check
import { nearest } from "./element_watch.js";

// As attributes, these would run code or change the element in ways that are not the widget's.
const UNSAFE = /^(on.*|style|class|id|slot|part|is|hidden|inert)$/;

// Added by social networks, mail services and course platforms. Names such as utm_source need no entry: see below.
const TRACKING = /^(.*clid|[gw]braid|igsh(id)?|mibextid|srsltid|ref(errer)?|si|trk|display|embed|forcedownload|verifier|wrap)$/;

/**
 * The attributes as pairs of name and value. Unknown names are passed on, so that the widget reports them.
 * @param {string} search
 * @param {string[]} known The widget's attributes.
 */
export function attributesOf(search, known) {
  const pairs = [...new URLSearchParams(search)].map(([name, value]) => [name.toLowerCase(), value]);
  return pairs.filter(([name]) => {
    // `read` holds packed attributes, and is not one itself.
    if (name === "read" || UNSAFE.test(name) || TRACKING.test(name)) return false;
    // No attribute has a digit or an underscore, so such a name is someone else's unless it looks like a typo.
    return /^[a-z][a-z-]*$/.test(name) || (/^[a-z][\w-]*$/.test(name) && nearest(name, known) !== null);
  });
}
