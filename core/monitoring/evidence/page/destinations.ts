import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { formatYesOrNo } from "./access.ts";
import { html, type Markup } from "./markup.ts";
import { formatReportDay, renderTableSection, renderWithDetail } from "./parts.ts";

type Destination = EvidenceReport["destinations"][number];

const stateCells = { enabled: "Enabled", disabled: html`<b>Disabled</b>`, "on-hold": html`<b>On hold</b>` };
const lockLabels = { none: "No", governance: "Governance", compliance: "Compliance", unknown: "Unknown" };

const formatShare = (count: number, { good }: Destination["copies"]): string =>
  `${formatCount(count)} of ${formatCountWithNoun(good, "copy", "copies")}`;

function renderLock({ lock: { mode, days }, copies }: Destination): Markup {
  const isSet = mode === "governance" || mode === "compliance";
  // A bucket can also lock all objects by its own default.
  if (!isSet)
    return copies.locked === 0
      ? html`${lockLabels[mode]}`
      : renderWithDetail("By the bucket", `${formatShare(copies.locked, copies)} locked`);
  const length = days === null ? "by the retention rules" : `for ${formatCountWithNoun(days, "day")}`;
  return renderWithDetail(lockLabels[mode], `${length}; ${formatShare(copies.locked, copies)} locked`);
}

/** Copies from before encryption was turned on can still be unencrypted. */
function renderEncryption({ isEncrypted, copies }: Destination): Markup {
  const isUniform = copies.encrypted === (isEncrypted ? copies.good : 0);
  return isUniform
    ? html`${formatYesOrNo(isEncrypted)}`
    : renderWithDetail("Partly", formatShare(copies.encrypted, copies));
}

export const renderDestinationsSection = ({ destinations }: EvidenceReport): Markup =>
  renderTableSection({
    title: "Destinations",
    subtitle: "as of today",
    heads: ["Name", "For", "State", "Off-host", "Encrypted", "Object Lock", "All copies verified since"],
    rows: destinations.map((destination) => {
      const { name, location, clusterName, datacenter, state, stateSince, isOffHost, copies } = destination;
      return [
        renderWithDetail(name, location),
        clusterName === null
          ? (datacenter ?? "All clusters")
          : formatEvidenceLabel({ clusterName, datacenter }),
        renderWithDetail(stateCells[state], stateSince && `since ${formatReportDay(stateSince)}`),
        formatYesOrNo(isOffHost),
        renderEncryption(destination),
        renderLock(destination),
        copies.verifiedSince === null
          ? "No copies"
          : html`<span class="w">${formatReportDay(copies.verifiedSince)}</span>`,
      ];
    }),
    empty: "There is no destination for copies.",
    note: "A folder counts as off-host if it is on a file server. Snapkeep can't see locks that are set in Azure or Google Cloud, and doesn't check the copies in a disabled destination.",
  });
