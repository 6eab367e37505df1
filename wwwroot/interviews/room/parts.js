// Parts of the room that come anew from the server, while somebody uses them.

const computed = "sizing-sheet > :is(.results, [role=status])"; // by the browser

const unspoken = ".mine, h2, details, figure, pre, table, form, a[target], [role=tooltip], [hidden]";

// What the interviewer says in a line of the conversation. SpokenLine.cs finds the same words.
export function saidIn(line) {
  const copy = line.cloneNode(!line.matches(".mine"));
  copy.querySelectorAll(unspoken).forEach((one) => one.remove());
  copy.querySelectorAll("p, li").forEach((one) => one.append(" "));
  return copy.textContent.replace(/\s+/g, " ").trim();
}

// What the server wrote: equal for two parts where nothing has changed.
export function shape(part) {
  const copy = part.cloneNode(true);
  copy.querySelectorAll(`progress, saved-draft, ${computed}`).forEach((one) => one.remove());
  copy.querySelectorAll("live-clock").forEach((clock) => {
    clock.textContent = "";
    clock.removeAttribute("seconds");
  });
  copy.querySelectorAll("details[open]").forEach((one) => one.removeAttribute("open"));
  copy.querySelectorAll(".mud-switch").forEach((one) => one.removeAttribute("id")); // new at each rendering
  copy.querySelectorAll("[role=switch]").forEach((one) => one.removeAttribute("aria-checked"));
  return copy.innerHTML;
}

// What is open, typed, scrolled and in use stays so.
export function replace(before, after) {
  if ([before, after].every((one) => one.className === "moves")) {
    renew(before, after);
    return;
  }

  const { scrollTop } = before;
  carryOver(before, after, () => {
    before.replaceWith(after);
    return after;
  });
  after.scrollTop = scrollTop;
}

// Only the forms that have changed: the interviewer may speak while the candidate fills in another one.
function renew(before, after) {
  const likeness = (one) => one.cloneNode().outerHTML.replace(' open=""', "") + shape(one);
  carryOver(before, after, () => {
    const old = [...before.children];
    const shapes = old.map(likeness);
    let next = 0;
    for (const part of [...after.children]) {
      const same = shapes.indexOf(likeness(part), next);
      if (same < 0) {
        before.insertBefore(part, old[next] ?? null);
      } else {
        old.slice(next, same).forEach((one) => one.remove());
        next = same + 1;
      }
    }

    old.slice(next).forEach((one) => one.remove());
    return before;
  });
}

// Exchange puts the new part in, and returns what stands there then.
function carryOver(before, after, exchange) {
  const folds = new Map([...before.querySelectorAll("details")].map((one) => [nameOf(one), one.open]));
  after.querySelectorAll("details").forEach((one) => { one.open = folds.get(nameOf(one)) ?? one.open; });
  const [typed, field] = [before, after].map((part) => part.querySelector(".say textarea"));
  const selection = [typed?.selectionStart, typed?.selectionEnd];
  if (typed && field) {
    field.value = typed.value;
  }

  const used = before.querySelector(":focus");
  const offered = before.querySelector("#options");
  const part = exchange();
  const options = part.querySelector(":scope > #options");
  if (used && options && options !== offered && !typed?.value) {
    options.tabIndex = -1;
    options.focus(); // the number keys choose, and a second Enter doesn't
  } else if (used && !used.isConnected) {
    const say = part.querySelector(".say textarea");
    const typing = matchMedia("(pointer: coarse)").matches ? null : say; // a phone's keyboard would hide the answer
    const keys = document.querySelector(".guide") && part.closest("#talk"); // there, the script's keys work
    const next = used.matches("button") ? sameButton(part, used) ?? keys ?? typing ?? part.querySelector("button") : say;
    next?.focus({ preventScroll: true });
    next?.setSelectionRange?.(...selection);
  }
}

// Many have the same summary, such as "Answer", each below its question.
const nameOf = (details) =>
  `${details.closest("li")?.firstElementChild.textContent} ${details.firstElementChild.textContent}`;

// In the interviewer's lists, one goes on from the button that was pressed.
function sameButton(part, used) {
  const deed = ({ form, dataset, value }) => `${form?.elements.place?.value} ${dataset.mark ?? value}`;
  return used.closest(".script") &&
    [...part.querySelectorAll(".script button:enabled")].find((button) => deed(button) === deed(used));
}
