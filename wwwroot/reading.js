// <reading-place chapter="replication">: marks in the contents of a guide where one reads, and offers that place when one
// comes back. Without a chapter, it offers the guide that was read last. The places stay in this browser.

const store = "reading";
const places = () => JSON.parse(localStorage.getItem(store) ?? "{}");

class ReadingPlace extends HTMLElement {
  #follow = () => requestAnimationFrame(() => this.#mark());

  connectedCallback() {
    const { last, ...chapters } = places();
    const place = chapters[this.getAttribute("chapter") ?? last];
    if (place && !location.hash) {
      const link = this.querySelector("a");
      link.href = place.address;
      link.textContent = `Continue: ${place.title}`;
      this.hidden = false;
    }

    if (this.hasAttribute("chapter")) {
      document.addEventListener("scroll", this.#follow, { passive: true });
      this.#follow();
    }
  }

  disconnectedCallback() {
    document.removeEventListener("scroll", this.#follow);
  }

  #mark() {
    const links = [...document.querySelectorAll("nav.contents a")];
    const isReached = (link) => document.getElementById(link.hash.slice(1)).getBoundingClientRect().top
      < innerHeight / 3;
    const here = links.findLast(isReached) ?? links[0];
    links.forEach((link) => link.removeAttribute("aria-current"));
    here?.setAttribute("aria-current", "location");
    if (here !== links[0]) { // a look at the beginning changes nothing
      const chapter = this.getAttribute("chapter");
      const place = { address: here.getAttribute("href"), title: here.textContent };
      localStorage.setItem(store, JSON.stringify({ ...places(), [chapter]: place, last: chapter }));
    }
  }
}

if (!customElements.get("reading-place")) {
  customElements.define("reading-place", ReadingPlace);
}
