// Columns that grow against a limit. What's above the limit has a red frame, so its parts keep their colors.
import { box, clamp, color, dashed, ease, hue, line, mix, part, saying, text, widthOf } from "./paint.js";

const sum = (parts, share = () => 1) => parts.reduce((all, one) => all + one.value * share(one), 0);

export function draw({ title, limit, limitText, average, averageText, columns }, now, { w, h, small }) {
  const size = small ? 11.5 : 14.5;
  const names = Math.max(...columns.map((column) => column.name?.length ?? 0));
  const [left, right, top, base] = [small ? 10 : 48, w - (small ? 10 : 48), 44, h - 10 - names * size * 1.25];
  const most = Math.max(limit * 1.25, ...columns.map(({ parts }) => sum(parts)));
  const [y, room] = [(value) => mix(base, top, value / most), (right - left) / columns.length];
  const grown = (one) => ease(part(now, one.from ?? 0, one.to ?? 1));
  const centered = (x, at, words, looks) => {
    const half = widthOf(words, looks.size) / 2 + 6;
    return text(clamp(x, half, w - half), at, words, { anchor: "middle", halo: true, ...looks });
  };

  // If the two lines are close, the average's label stands beside the limit's, and points to its line.
  const isClose = Math.abs(y(average) - y(limit)) < size + 10;
  const averageEnd = isClose ? right - widthOf(limitText, size) - 20 : right;
  const averageY = (isClose ? Math.min(y(average), y(limit)) : y(average)) - 11;
  return [
    text(left, 12, title, { size, fill: color.soft }), line([left, base], [right, base], color.rule),
    ["g", {}, columns.map(({ parts, name = [], label }, index) => {
      const [x, value] = [left + room * (index + 0.5), sum(parts, grown)];
      const wide = Math.max(Math.min(room * 0.72, 110), label ? 9 : 0.8);
      const [isOver, isGrown] = [value > limit * (1 + 1e-6), parts.every((one) => grown(one) === 1)];
      const frame = clamp(wide / 3, 1, 4);
      return saying(isGrown && label ? `${name.join(" ")}: ${label}` : "",
        isOver && box(x - wide / 2 - frame, y(value) - frame, wide + 2 * frame, y(limit) - y(value) + frame, { fill: color.wrong }),
        parts.map((one, below) => box(x - wide / 2, y(sum(parts.slice(0, below + 1), grown)), wide, base - y(one.value * grown(one)), { fill: hue(one.hue ?? 0) })),
        isGrown && label && centered(x, y(value) - 14, label, { size: size + (small ? 0.5 : 2), bold: true, fill: isOver ? color.wrong : color.ink }),
        name.map((words, row) => centered(x, base + size * (1 + 1.25 * row), words, { size, fill: row ? color.soft : color.ink })));
    })],
    saying(averageText, line([left, y(average)], [right, y(average)], color.right, 1.6),
      isClose && line([averageEnd + 4, averageY], [averageEnd + 4, y(average)], color.right, 1.6),
      text(averageEnd, averageY, averageText, { size, anchor: "end", fill: color.right, halo: true })),
    saying(limitText, line([left, y(limit)], [right, y(limit)], color.ink, 1.6, dashed),
      text(right, y(limit) - 11, limitText, { size, anchor: "end", halo: true })),
  ];
}

export const seconds = (_, since, until) => clamp(1.4 * (until - since), 0.6, 3.4);
