// @ts-check
// A run's answer, corrections, and sizes are saved with the drawing, under "run". DrawnDesign.cs reads them.

/** @param {string} drawing @returns {Record<string, string> | undefined} */
export function readConfirmations(drawing) {
  try {
    return JSON.parse(drawing).run;
  } catch {
    return undefined;
  }
}

/** @param {string} drawing @param {Record<string, string>} [run] */
export const withConfirmations = (drawing, run) => (run ? JSON.stringify({ ...JSON.parse(drawing), run }) : drawing);
