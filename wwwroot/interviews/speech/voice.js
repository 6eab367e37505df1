// What candidates say aloud in a mock interview. Recordings stay in the browser, and none is sent anywhere.

const chunkMs = 3000; // the most that a crash can lose
const keptMs = 30 * 86400 * 1000;
const toleranceMs = 30000; // from a moment to the next word that counts as an answer to it
const patienceMs = 5000; // with a browser that doesn't say how long a recording is
const changed = "recordingschange"; // an event of the document, so that recorder and player know of each other
const isWebKit = navigator.vendor.startsWith("Apple"); // Safari, and every browser on an iPhone

// Not every browser can play what it records: Firefox can't seek in its WebM, and Safari is at home in MP4.
const formats = isWebKit ? ["audio/mp4", "audio/webm;codecs=opus"]
  : ["audio/ogg;codecs=opus", "audio/webm;codecs=opus", "audio/mp4"];

const failures = {
  unsupported: "This browser can't record audio.",
  NotAllowedError: "To record, allow microphone access in your browser's settings.",
  NotFoundError: "No microphone found.",
  NotReadableError: "Your microphone isn't available: another app may be using it.",
  QuotaExceededError: "Recording stopped because this device is out of storage.",
  lost: "Recording stopped because the microphone was disconnected.",
  other: "Recording stopped because this browser couldn't save it.",
};

const unplayable = "This browser can't play the recording. Download it instead.";
const expiry = isWebKit ? "This browser deletes it after 30 days, or after 7 without a visit. Download it to keep it."
  : "It's deleted after 30 days. Download it to keep it.";

// Recordings in IndexedDB. A session has parts, one for each time that Record was pressed, and a part has chunks. The
// key of a chunk is [session, start of its part, its own end] in epoch ms, so that keys alone say what there is.

function open() {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open("voice", 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("chunks", { keyPath: ["session", "start", "end"] });
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

async function inStore(mode, act) {
  const database = await open();
  try {
    return await new Promise((resolve, reject) => {
      const transaction = database.transaction("chunks", mode);
      const request = act(transaction.objectStore("chunks"));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } finally {
    database.close();
  }
}

const within = (...key) => IDBKeyRange.bound(key, [...key, []]); // an array sorts after any number
const save = (chunk) => inStore("readwrite", (chunks) => chunks.add(chunk));
const remove = (session) => inStore("readwrite", (chunks) => chunks.delete(within(session)));

function removeOld() {
  return inStore("readwrite", (chunks) => {
    const keys = chunks.getAllKeys();
    keys.onsuccess = () => keys.result.filter(([, start]) => start < Date.now() - keptMs)
      .forEach((key) => chunks.delete(key));
    return keys;
  });
}

// The parts of a session in order: when each starts and ends.
export async function partsOf(session) {
  const keys = await inStore("readonly", (chunks) => chunks.getAllKeys(within(session)));
  const ends = new Map(keys.map(([, start, end]) => [start, end]));
  return [...ends].map(([start, end]) => ({ start, end }));
}

async function soundOf(session, { start }) {
  const chunks = await inStore("readonly", (all) => all.getAll(within(session, start)));
  return new Blob(chunks.map(({ data }) => data), { type: chunks[0]?.type });
}

// Where in the recording a moment is; null if nothing was said then or soon after.
export function placeOf(at, parts) {
  const index = parts.findIndex(({ end }) => at < end);
  return index < 0 || parts[index].start - at > toleranceMs
    ? null
    : { index, seconds: Math.max(0, at - parts[index].start) / 1000 };
}

const heard = (target, name) => Promise.race([
  new Promise((resolve) => target.addEventListener(name, resolve, { once: true })),
  new Promise((resolve) => setTimeout(resolve, patienceMs)),
]);

function make(name, text = "", attributes = {}) {
  const made = document.createElement(name);
  made.textContent = text;
  Object.entries(attributes).forEach(([attribute, value]) => made.setAttribute(attribute, value));
  return made;
}

// One part while it is recorded. It ends by itself when it can't be saved or the microphone is gone.
class Recording {
  #recorder; #session; #ended; #saving = Promise.resolve(); #end = 0; #reason = null; #isStopping = false;

  constructor(stream, session, ended) {
    this.#session = session;
    this.#ended = ended;
    const mimeType = formats.find((format) => MediaRecorder.isTypeSupported(format));
    this.#recorder = new MediaRecorder(stream, { mimeType, audioBitsPerSecond: 32000 });
    this.#recorder.addEventListener("dataavailable", ({ data }) => this.#keep(data));
    this.#recorder.addEventListener("stop", () => this.#finish(stream));
    this.#recorder.start(chunkMs);
    this.start = Date.now();
  }

  stop() {
    this.#isStopping = true;
    if (this.#recorder.state !== "inactive") {
      this.#recorder.stop();
    }
  }

  // Saves what there is before its time, because the page may be about to go.
  flush() {
    if (this.#recorder.state === "recording") {
      this.#recorder.requestData();
    }
  }

  // In order, since a chunk is of no use without those before it. Bytes, because Safari loses blobs.
  #keep(data) {
    if (data.size === 0) {
      return;
    }

    this.#end = Math.max(Date.now(), this.#end + 1);
    const chunk = { session: this.#session, start: this.start, end: this.#end, type: this.#recorder.mimeType };
    this.#saving = this.#saving.then(async () => {
      if (!this.#reason) {
        await save({ ...chunk, data: await data.arrayBuffer() });
      }
    }).catch((error) => {
      this.#reason = failures[error?.name] ?? failures.other;
      this.stop();
    });
  }

  async #finish(stream) {
    stream.getTracks().forEach((track) => track.stop());
    await this.#saving;
    this.#ended(this.#reason ?? (this.#isStopping ? "" : failures.lost));
  }
}

// Both elements have a session.
class VoiceElement extends HTMLElement {
  static observedAttributes = ["session"];
  #left = new AbortController();

  get session() { return this.getAttribute("session") ?? ""; }

  connectedCallback() {
    this.#left = new AbortController();
    this.connect(this.#left.signal);
  }

  disconnectedCallback() {
    this.#left.abort();
  }

  attributeChangedCallback(name, before, now) {
    if (this.isConnected && before !== null && before !== now) {
      this.disconnectedCallback();
      this.connectedCallback();
    }
  }
}

// <voice-recorder session="…">: records a part from each press of Record to Stop, or to the end of the page.
class VoiceRecorder extends VoiceElement {
  #recording = null;
  #isAsking = false;
  #earlierMs = 0;

  get #button() { return this.querySelector("button"); }

  connect(signal) {
    this.#say("");
    this.#button.addEventListener("click", () => this.#press(), { signal });
    window.addEventListener("pagehide", () => this.#recording?.stop(), { signal });
    document.addEventListener("visibilitychange", () => this.#recording?.flush(), { signal });
    signal.addEventListener("abort", () => this.#recording?.stop());
    document.addEventListener(changed, () => this.#count(), { signal });
    removeOld().catch(() => {}).then(() => this.#count());
  }

  async #press() {
    if (this.#recording) {
      this.#recording.stop();
    } else if (!this.#isAsking) {
      this.#isAsking = true;
      await this.#record();
      this.#isAsking = false;
    }
  }

  async #record() {
    const { session } = this;
    this.#say("");
    if (!navigator.mediaDevices?.getUserMedia || !window.MediaRecorder || !window.indexedDB) {
      this.#say(failures.unsupported);
      return;
    }

    let stream = null;
    try {
      stream = await navigator.mediaDevices.getUserMedia({ audio: true });
      if (this.isConnected && session === this.session) { // the person may have left before they allowed it
        this.#recording = new Recording(stream, session, (reason) => this.#ended(reason));
        this.#show();
        return;
      }
    } catch (error) {
      this.#say(failures[error.name] ?? failures.unsupported);
    }

    stream?.getTracks().forEach((track) => track.stop());
  }

  #ended(reason) {
    this.#recording = null;
    this.#say(reason);
    this.#show();
    document.dispatchEvent(new Event(changed));
  }

  // After a reload, the time goes on from what was saved.
  async #count() {
    const parts = await partsOf(this.session).catch(() => []);
    if (!this.#recording) {
      this.#earlierMs = parts.reduce((sum, { start, end }) => sum + end - start, 0);
      this.#show();
    }
  }

  #show() {
    const isRecording = this.#recording !== null;
    const { labelRecord, labelStop } = this.#button.dataset;
    this.#button.firstChild.data = isRecording ? labelStop : labelRecord; // Safari drops a click on a replaced node
    this.toggleAttribute("data-recording", isRecording);
    const clock = this.querySelector("live-clock");
    clock.setAttribute("seconds", (this.#earlierMs + (isRecording ? Date.now() - this.#recording.start : 0)) / 1000);
    clock.toggleAttribute("running", isRecording);
  }

  #say(text) {
    this.querySelector("[role=status]").textContent = text;
  }
}

// <voice-playback session="…">: plays what was recorded. An element of the page with data-at="epoch ms" jumps there.
class VoicePlayback extends VoiceElement {
  #audio = make("audio", "", { controls: "", preload: "auto", "aria-label": "Your recording" });
  #download = make("button", "Download", { type: "button" });
  #delete = make("button", "Delete", { type: "button", class: "quiet", popovertarget: "delete-recording" });
  #part = make("span", "", { class: "aside" });
  #expiry = make("p", expiry);
  #status = make("p", "", { role: "status" });
  #parts = [];
  #index = -1;
  #turn = 0;
  #measured = null;
  #isMeasuring = false;

  constructor() {
    super();
    this.#audio.addEventListener("ended", () => this.#next());
    this.#audio.addEventListener("error", () => this.#say(unplayable));
    this.#download.addEventListener("click", () => this.#save());
  }

  // Without a recording it is empty, and the stylesheet hides it.
  complete() {
    const shown = [this.#audio, this.#part, this.#download, this.#delete, this.#expiry, this.#status];
    const parts = this.#parts.length > 0 ? shown : [];
    if (parts.length !== this.childNodes.length || parts.some((part) => part.parentNode !== this)) {
      this.replaceChildren(...parts);
    }
  }

  connect(signal) {
    const content = new MutationObserver(() => this.complete()); // enhanced navigation puts back what the server sent
    content.observe(this, { childList: true });
    signal.addEventListener("abort", () => content.disconnect());
    document.addEventListener("click", ({ target }) => {
      const moment = target.closest?.("[data-at]");
      if (moment && this.#parts.length > 0) {
        this.#jump(Number(moment.dataset.at));
      } else if (target.matches?.("#delete-recording [data-confirms]")) {
        this.#remove();
      }
    }, { signal });
    document.addEventListener(changed, () => this.#open(signal), { signal });
    signal.addEventListener("abort", () => this.#close());
    removeOld().catch(() => {}).then(() => this.#open(signal));
  }

  async #open(signal) {
    const parts = await partsOf(this.session).catch(() => []);
    if (signal.aborted) {
      return;
    }

    this.#parts = parts;
    this.complete();
    this.#tellPart();
    if (this.#index < 0 && parts.length > 0) {
      await this.#load(0);
    }
  }

  #close() {
    this.#turn++;
    this.#audio.pause();
    URL.revokeObjectURL(this.#audio.src);
    this.#audio.removeAttribute("src");
    this.#parts = [];
    this.#index = -1;
  }

  async #jump(at) {
    const place = placeOf(at, this.#parts);
    this.#say(place ? "" : "Nothing was recorded at this point.");
    if (place) {
      await this.#play(place.index, place.seconds);
    }
  }

  // Measuring a part goes to its end, too.
  async #next() {
    if (!this.#isMeasuring && this.#audio.ended && this.#index + 1 < this.#parts.length) {
      await this.#play(this.#index + 1, 0);
    }
  }

  async #play(index, seconds) {
    if (!await this.#load(index)) {
      return;
    }

    // A browser can lose the last second of a part, and playing from past the end would start the part over.
    if (seconds >= this.#audio.duration) {
      await this.#jump(this.#parts[index].end);
      return;
    }

    this.#audio.currentTime = seconds;
    await this.#audio.play().catch(() => {}); // the person paused before it began
  }

  // Whether it is ready, and no later click wants another place.
  async #load(index) {
    const turn = ++this.#turn;
    if (index !== this.#index) {
      const sound = await soundOf(this.session, this.#parts[index]);
      if (turn !== this.#turn) {
        return false;
      }

      this.#index = index;
      this.#tellPart();
      this.#measured = this.#insert(sound, this.#parts[index]);
    }

    await this.#measured;
    return turn === this.#turn;
  }

  // WebKit on Linux takes the start of its own MP4 for all of it. It gets the same sound as a WAV file.
  async #insert(sound, { start, end }) {
    const index = this.#index;
    await this.#measure(sound);
    if (this.#audio.duration * 1000 < 0.9 * (end - start)) {
      const wav = await import("../../library/speaking/wav.js").then(({ toWav }) => toWav(sound)).catch(() => null);
      if (wav && index === this.#index) {
        await this.#measure(wav);
      }
    }
  }

  // What was recorded in chunks doesn't say how long it is. Browsers find out at its end, and only then can they seek.
  async #measure(sound) {
    URL.revokeObjectURL(this.#audio.src);
    this.#audio.src = URL.createObjectURL(sound);
    await heard(this.#audio, "loadedmetadata");
    if (this.#audio.duration === Infinity) {
      this.#isMeasuring = true;
      this.#audio.currentTime = 1e7;
      await heard(this.#audio, "durationchange");
      this.#audio.currentTime = 0;
      this.#isMeasuring = false;
    }
  }

  #tellPart() {
    this.#part.textContent = this.#parts.length > 1 ? `Part ${this.#index + 1} of ${this.#parts.length}` : "";
  }

  // A file for each part: sound files can't be joined by putting one after the other.
  async #save() {
    const { download } = await import("../board/export.js");
    for (const part of this.#parts) {
      const sound = await soundOf(this.session, part);
      download(sound, fileName(part, sound.type), sound.type);
    }
  }

  async #remove() {
    const isRemoved = await remove(this.session).then(() => true, () => false);
    if (isRemoved) {
      this.#close();
      document.dispatchEvent(new Event(changed));
    } else {
      this.#say("The recording couldn't be deleted. Try again.");
    }
  }

  #say(text) {
    this.#status.textContent = text;
  }
}

function fileName({ start }, type) {
  const time = new Date(start - new Date(start).getTimezoneOffset() * 60000).toISOString(); // as clocks show it here
  const ending = type.includes("mp4") ? "m4a" : type.includes("ogg") ? "ogg" : "webm";
  return `interview-${time.slice(0, 19).replace("T", "-").replaceAll(":", "")}.${ending}`;
}

if (!customElements.get("voice-recorder")) {
  customElements.define("voice-recorder", VoiceRecorder);
  customElements.define("voice-playback", VoicePlayback);
}
