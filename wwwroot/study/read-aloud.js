// @ts-check
// <read-aloud for="id"> has the browser speak that element's text. It stays hidden in a browser that can't.

class ReadAloud extends HTMLElement {
  connectedCallback() {
    this.hidden = !("speechSynthesis" in window);
    this.onclick = () => {
      const line = new SpeechSynthesisUtterance(document.getElementById(this.getAttribute("for") ?? "")?.innerText);
      line.lang = "en-US";
      speechSynthesis.cancel();
      speechSynthesis.speak(line);
    };
  }

  disconnectedCallback() {
    window.speechSynthesis?.cancel();
  }
}

customElements.define("read-aloud", ReadAloud);
