// Refreshes the overview, and says when it cannot. The booking service does the same with htmx.
async function refresh() {
  const shown = document.getElementById("overview");
  // A page that was opened with a password in its URL cannot fetch a relative one.
  const response = await fetch(location.origin + location.pathname, { headers: { "HX-Request": "true" } });
  const fresh = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("overview");
  if (fresh && getSelection().isCollapsed) {
    const focused = document.activeElement.id;
    shown.replaceWith(fresh);
    document.getElementById(focused)?.focus({ preventScroll: true });
  }
  return fresh !== null;
}

async function poll() {
  if (!document.hidden) {
    document.getElementById("offline").hidden = await refresh().catch(() => false);
  }
  setTimeout(poll, 3000);
}

setTimeout(poll, 3000);
