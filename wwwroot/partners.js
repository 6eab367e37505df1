// The elements of the pages on which people find and meet partners.

import { FeedbackLetter } from "./partners/letter.js";
import { PartnerPulse } from "./partners/pulse.js";
import { TimeLeft } from "./partners/time-left.js";
import { WeekGrid } from "./partners/week.js";

const elements = {
  "feedback-letter": FeedbackLetter, "partner-pulse": PartnerPulse, "time-left": TimeLeft, "week-grid": WeekGrid,
};
Object.entries(elements).forEach(([name, element]) => customElements.get(name) || customElements.define(name, element));
