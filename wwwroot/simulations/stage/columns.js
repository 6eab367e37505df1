// @ts-check
// A column for each value of a setting, with the current one highlighted. ColumnChart.cs supplies the data.
import { box, color, hue, saying } from "./paint.js";
import { fitSize, label } from "./shapes.js";

/**
 * @typedef {{ label: string, value: number, valueText: string, isCurrent: boolean, meetsTarget?: boolean }} Column
 * @typedef {{ caption: string, columns: Column[], fillsStage?: boolean, axisLabel?: string }} Chart
 */

/** @param {Column} column */
function getLook({ isCurrent, meetsTarget }) {
  if (meetsTarget === undefined) {
    return { fill: isCurrent ? hue(0) : color.rule };
  }

  return { fill: meetsTarget ? color.right : color.wrong, opacity: isCurrent ? 1 : 0.4 };
}

/** @param {{ w: number, h: number, size: number, chartTop: number }} room @param {Chart} chart */
export function drawColumnChart({ w, h, size, chartTop }, { caption, columns, fillsStage, axisLabel }) {
  const width = Math.min(fillsStage ? 100 : 70, (w - 8) / columns.length);
  const baseline = h - size - 3 - (axisLabel ? 1.8 * size : 0);
  const maxHeight = baseline - chartTop - (fillsStage ? 3 : 2) * size - 8;
  const maxValue = Math.max(...columns.map(({ value }) => value)) || 1;
  const fittingSizes = columns.map(({ valueText }) => fitSize(valueText, width - 4, size + 1));
  const valueSize = fillsStage ? Math.min(...fittingSizes) : size - 2;
  return saying(
    `${caption}. ${columns.map((column) => `${column.label}: ${column.valueText}`).join(", ")}`,
    label([w / 2, chartTop + 10], caption, { size: size - 1 }),
    label([w / 2, h - size], axisLabel, { size: size - 1, fill: color.soft }),
    columns.map((column, index) => {
      const { value, valueText, isCurrent } = column;
      const x = w / 2 + (index - (columns.length - 1) / 2) * width;
      const height = Math.max(fillsStage ? 3 : 1, (maxHeight * value) / maxValue);
      const style = { size: size - 2, fill: isCurrent ? color.ink : color.soft, bold: isCurrent };
      return [
        box(x - width * 0.4, baseline - height, width * 0.8, height, getLook(column)),
        label([x, baseline - height - valueSize * 0.6], valueText, { ...style, size: valueSize }),
        label([x, baseline + size * 0.65], column.label, style)];
    }));
}
