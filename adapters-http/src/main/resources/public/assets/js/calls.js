// Keeps the call list unfolded when the page refreshes itself.
let unfolded = false;

document.addEventListener("htmx:beforeSwap", () => unfolded = Boolean(document.querySelector("#more-calls[open]")));
document.addEventListener("htmx:oobAfterSwap", () => document.getElementById("more-calls")?.toggleAttribute("open", unfolded));
