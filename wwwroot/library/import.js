// @ts-check

// A file that's chosen or dropped goes straight to the preview.
const input = document.querySelector("input[data-submits]");
if (input instanceof HTMLInputElement) {
  const submit = () => {
    if (input.files?.length) {
      input.form?.requestSubmit();
    }
  };
  input.addEventListener("change", submit);
  submit(); // The file can be chosen before this script arrives.

  // After Back, the browser restores the file, which would take precedence over pasted text.
  window.addEventListener("pagehide", () => {
    input.value = "";
  });
}
