// Refreshes the part of a page that has an hx-get, and says when it cannot. The booking service does the same with htmx.
const offline = document.getElementById("offline");
const noAnswer = offline.textContent;

// Returns what went wrong, if anything.
async function refresh(shown) {
  // The path must be this page's own, because the answer's links are relative to it.
  // The URL is absolute, because a page that was opened with a password in its URL cannot fetch a relative one.
  const url = location.origin + location.pathname + new URL(shown.getAttribute("hx-get"), location.origin).search;
  const response = await fetch(url, { headers: { "HX-Request": "true" } });
  if (response.status === 204) {
    return null;
  }
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const fresh = page.getElementById(shown.id);
  if (!fresh) {
    return page.getElementById("console-error")?.textContent ?? noAnswer;
  }
  if (getSelection().isCollapsed) {
    const focused = document.activeElement.id;
    shown.replaceWith(fresh);
    document.getElementById(focused)?.focus({ preventScroll: true });
  }
  return null;
}

async function poll() {
  const shown = document.querySelector("[hx-get]");
  if (!shown) {
    return;
  }
  if (!document.hidden) {
    const problem = await refresh(shown).catch(() => noAnswer);
    if (problem && problem !== offline.textContent) {
      offline.textContent = problem;
    }
    offline.hidden = !problem;
  }
  setTimeout(poll, 3000);
}

setTimeout(poll, 3000);
