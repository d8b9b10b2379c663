// Selects a page of emails, and continues a long action. The pages also work without it.
const wholePage = document.getElementById("select-page");
if (wholePage) {
  const boxes = [...wholePage.form.querySelectorAll("[name=id]")];
  wholePage.hidden = false;
  wholePage.form.addEventListener("change", event => {
    if (event.target === wholePage) {
      boxes.forEach(box => box.checked = wholePage.checked);
    }
    wholePage.checked = boxes.every(box => box.checked);
    wholePage.indeterminate = !wholePage.checked && boxes.some(box => box.checked);
  });
}

// The first answer can take ten seconds.
const working = document.getElementById("working");
if (working) {
  working.closest("form").addEventListener("submit", () => working.hidden = false);
  addEventListener("pageshow", () => working.hidden = true);
}

const progress = document.querySelector("form[data-continue]");
// Going back must not restart an action that the operator has stopped.
if (progress && performance.getEntriesByType("navigation")[0]?.type !== "back_forward") {
  // A request that is under way goes on working. So Stop waits for its answer, and the next page of progress shows the exact result.
  const stop = document.getElementById("stop");
  const run = progress.elements.run.value;
  const finish = () => {
    sessionStorage.removeItem("stoppedRun");
    progress.requestSubmit(stop);
  };
  let isWorking = false;
  // The delay lets the browser draw the bar first.
  const next = sessionStorage.getItem("stoppedRun") === run ? setTimeout(finish) : setTimeout(() => {
    isWorking = true;
    progress.submit();
  }, 200);
  stop.addEventListener("click", event => {
    clearTimeout(next);
    if (isWorking) {
      event.preventDefault();
      sessionStorage.setItem("stoppedRun", run);
      stop.textContent = stop.dataset.stopping;
    }
  });
  addEventListener("pagehide", () => isWorking = false);
  const button = progress.querySelector("p:has(> button)");
  button.hidden = true;
  addEventListener("pagehide", () => button.hidden = false);
}
