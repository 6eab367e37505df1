// The elements of the pages on which people find and meet partners.

import { FeedbackLetter } from "./letter.js";
import { PartnerPulse } from "./pulse.js";
import { WeekGrid } from "./week.js";

const elements = {
  "feedback-letter": FeedbackLetter, "partner-pulse": PartnerPulse, "week-grid": WeekGrid,
};
Object.entries(elements).forEach(([name, element]) => customElements.get(name) || customElements.define(name, element));
