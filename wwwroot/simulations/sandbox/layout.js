// Where everything is, and what's under a pointer.
export const mix = (from, to, share) => from + (to - from) * share;
export const clamp = (share) => Math.max(0, Math.min(1, share));
export const between = ([x1, y1], [x2, y2], share) => [mix(x1, x2, share), mix(y1, y2, share)];
export const distance = ([x1, y1], [x2, y2]) => Math.hypot(x2 - x1, y2 - y1);

export function layOut(moment, width, height, hasLogs = true, shape = {}) {
  const { members, nodes, at } = moment;
  const isNarrow = shape.isNarrow ?? width < 600;
  const ringHeight = shape.ringHeight ?? (isNarrow && hasLogs ? Math.min(300, height * 0.66) : height);
  const r = Math.min(isNarrow ? 26 : members > 5 ? 32 : 37, Math.max(22, ringHeight / 10));
  const center = [isNarrow ? width / 2 : width * 0.28, ringHeight / 2 + 8];
  const high = Math.min(ringHeight / 2 - r - 16, 205);
  const wide = Math.min(high * (shape.stretch ?? 1.3), center[0] - r - 14);
  const put = (id) => {
    const turn = (id / members - 0.25) * 2 * Math.PI;
    if (id < members) return [center[0] + wide * Math.cos(turn), center[1] + high * Math.sin(turn)];

    // Clients stay clear of the links if the corner has room for them.
    const clients = nodes.length - members;
    const hasCorner = clients <= 2 && width >= (members > 5 ? 840 : 600);
    if (hasCorner) return [Math.max(62, center[0] - wide - 20), 20 + (id - members) * 33];
    return [center[0], center[1] + (id - members - (clients - 1) / 2) * (isNarrow ? 28 : 38)];
  };
  const way = ({ from, to, sent, due, held, delay }) => {
    const waited = delay ? Math.max(0, Math.min(at - held, delay)) : 0;
    const [start, stop] = [put(from), put(to)];
    const long = distance(start, stop) || 1;
    const share = clamp((at - sent - waited) / (due - sent - delay));
    const [x, y] = between(start, stop, mix(from < members ? r / long : 0.1, to < members ? 1 - r / long : 0.9, share));
    return [x - ((stop[1] - start[1]) / long) * 6, y + ((stop[0] - start[0]) / long) * 6];
  };
  const box = isNarrow
    ? { x: 12, y: ringHeight + 26, width: width - 24, height: height - ringHeight - 28 }
    : { x: width * 0.56, y: 30, width: width * 0.44 - 24, height: height - 42 };
  return { isNarrow, hasLogs, r, put, way, box, width };
}

function offLine(point, start, stop) {
  const along = (point[0] - start[0]) * (stop[0] - start[0]) + (point[1] - start[1]) * (stop[1] - start[1]);
  return distance(point, between(start, stop, clamp(along / distance(start, stop) ** 2)));
}

// The inside of a server comes first, so that a passing message doesn't take a click that was meant for it.
export function under(point, moment, { put, way, r }, isTouch) {
  const nearest = (list, far, reach) => list.map((one) => [far(one), one]).filter(([gap]) => gap < reach)
    .sort(([one], [other]) => one - other)[0]?.[1];
  const server = (reach) => nearest(moment.nodes.slice(0, moment.members), ({ id }) => distance(point, put(id)), reach);
  const offFlight = (one) => distance(point, way(one)) + (one.badge.text ? 0 : 6);
  const flight = nearest(moment.flights, offFlight, isTouch ? 24 : 18);
  const node = server(flight ? r - 4 : r + 8);
  const link = nearest(moment.links, ({ ends }) => offLine(point, ...ends.map(put)), isTouch ? 16 : 9);
  return node ? { node: node.id } : flight ? { flight: flight.id } : link ? { link: link.key } : null;
}

export function crosses([a, b], [c, d]) {
  const side = (p, q, s) => Math.sign((q[0] - p[0]) * (s[1] - p[1]) - (q[1] - p[1]) * (s[0] - p[0]));
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}
