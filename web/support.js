// Tells whether the browser is new enough, and stands in for the widget if it is not.
// @ts-check

export const TOO_OLD = "This browser is too old for Logarium. Use Chrome, Edge, Firefox or Safari from the last two years.";

/** The styles need `light-dark()` and `:has()`. Chrome 123, Firefox 121 and Safari 17.5 have both. */
export function isTooOld() {
  const hasStyles = CSS.supports("color", "light-dark(black, white)") && CSS.supports("selector(:has(a))");
  return !hasStyles || !("adoptedStyleSheets" in document);
}

/** Defines `<logarium-widget>` as a message above its fallback content, or else above its figure's text. */
export function defineNotice() {
  customElements.define(
    "logarium-widget",
    class extends HTMLElement {
      constructor() {
        super();
        const message = document.createElement("p");
        message.setAttribute("role", "alert");
        message.textContent = TOO_OLD;
        this.attachShadow({ mode: "open" }).append(message, document.createElement("slot"));
      }

      connectedCallback() {
        const text = this.getAttribute("figure") ?? this.querySelector('script[type="text/logarium"]')?.textContent;
        if (text && !this.querySelector(":not(script)") && !this.hasAttribute("data-fence")) this.append(Object.assign(document.createElement("pre"), { textContent: text }));
      }

      get ready() {
        return Promise.reject(Object.assign(new Error(TOO_OLD), { name: "LogariumError", code: "logarium.old_browser" }));
      }
    },
  );
}
