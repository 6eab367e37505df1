customElements.define("passkey-button", class extends HTMLElement {
  connectedCallback() {
    this.onclick = (event) => {
      event.preventDefault();
      fill(this.closest("form"));
    };
  }
});

// Fills in a form with a passkey: gets a challenge, lets the browser answer it, and sends the answer.
async function fill(form) {
  const status = form.querySelector("[role=status]");
  status.textContent = "";
  const challenge = await fetch(form.dataset.challenge, { method: "POST", body: new FormData(form) });
  if (challenge.redirected) {
    location.assign(challenge.url); // the sign-in is too old for this
    return;
  }

  try {
    const publicKey = withBytes(await challenge.json());
    const credential = await navigator.credentials[form.dataset.passkey]({ publicKey });
    form.elements.credential.value = JSON.stringify(withText(credential));
    form.requestSubmit();
  } catch (reason) {
    status.textContent = reason.name === "NotAllowedError"
      ? "No passkey was used."
      : "This browser can't use a passkey here.";
  }
}

// Both ways by hand: Safari before 18.4 reads no options from JSON, and what some password managers make has a toJSON that
// throws.
function withBytes(options) {
  const named = (credentials) => credentials?.map((one) => ({ ...one, id: bytes(one.id) }));
  return {
    ...options,
    challenge: bytes(options.challenge),
    ...(options.user && { user: { ...options.user, id: bytes(options.user.id) } }),
    ...(options.excludeCredentials && { excludeCredentials: named(options.excludeCredentials) }),
    ...(options.allowCredentials && { allowCredentials: named(options.allowCredentials) }),
  };
}

function withText(credential) {
  const { response } = credential;
  return {
    id: credential.id,
    rawId: text(credential.rawId),
    type: credential.type,
    authenticatorAttachment: credential.authenticatorAttachment ?? undefined,
    clientExtensionResults: credential.getClientExtensionResults(),
    response: {
      clientDataJSON: text(response.clientDataJSON),
      attestationObject: text(response.attestationObject),
      authenticatorData: text(response.authenticatorData ?? response.getAuthenticatorData?.()),
      publicKey: text(response.getPublicKey?.()),
      publicKeyAlgorithm: response.getPublicKeyAlgorithm?.(),
      transports: response.getTransports?.(),
      signature: text(response.signature),
      userHandle: text(response.userHandle),
    },
  };
}

// Base64 as addresses have it.
function bytes(text) {
  const letters = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
}

function text(buffer) {
  return buffer
    ? btoa(String.fromCharCode(...new Uint8Array(buffer)))
      .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")
    : undefined;
}
