import { formatAndList } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { html, type Markup } from "./markup.ts";
import {
  formatReportDay,
  type ReportCell,
  renderTableSection,
  renderTimeCell,
  renderWithDetail,
} from "./parts.ts";

type Disclosure = EvidenceReport["disclosures"][number];

const twoFactorCells: Record<NonNullable<EvidenceReport["accounts"][number]["twoFactor"]>, ReportCell> = {
  passkey: "Passkey",
  code: "Code",
  none: html`<b>None</b>`,
  reported: renderWithDetail("Yes", "as last reported"),
  enforced: renderWithDetail("Yes", "as the sign-in policy states"),
  "not-reported": renderWithDetail(html`<b>Not reported</b>`, "at the last sign-in"),
  unknown: "Unknown",
};
export const formatYesOrNo = (isTrue: boolean): string => (isTrue ? "Yes" : "No");

export const renderAccountsSection = ({ accounts, from }: EvidenceReport): Markup =>
  renderTableSection({
    title: "Accounts",
    subtitle: `from ${formatReportDay(from)} until today; roles are for all clusters unless noted`,
    heads: [
      "Name",
      "Role",
      "From",
      "Until",
      "Could restore",
      "Could delete",
      "Could get secrets",
      "Two-factor today",
    ],
    rows: accounts.map((account) => [
      renderWithDetail(account.name, account.createdBy && `API token of ${account.createdBy}`),
      renderWithDetail(account.role ?? "none", account.scope === "all clusters" ? null : account.scope),
      account.from === null ? "Before the period" : renderTimeCell(account.from),
      account.until === null
        ? "Still active"
        : renderWithDetail(renderTimeCell(account.until), account.endedBy),
      ...[account.couldRestore, account.couldDelete, account.couldGetSecrets].map(formatYesOrNo),
      account.twoFactor === null ? "—" : twoFactorCells[account.twoFactor],
    ]),
    empty: "Snapkeep had no users and no API tokens.",
    note: "An archive contains all ACL tokens and keys of its datacenter, and a backup token receives each archive that it takes. The folder role reads the values of its folders. An API token never has more permissions than its creator.",
  });

function listActions(disclosure: Disclosure): [text: string, counts: Disclosure["read"]][] {
  const { action, route, read, revealed } = disclosure;
  if (action === "download") return [["Downloaded an archive", disclosure]];
  if (action === "restore") return [[`Restored from ${route}`, disclosure]];
  return [
    ["Read a value", read],
    ["Revealed a secret", revealed],
  ];
}

function toDisclosureRows(disclosure: Disclosure): ReportCell[][] {
  const { byName, requestedBy, clusterName, datacenter } = disclosure;
  return listActions(disclosure)
    .map(
      ([text, counts]) =>
        counts && [
          renderWithDetail(byName, requestedBy ? `approved requests by ${formatAndList(requestedBy)}` : null),
          text,
          clusterName === null ? "none" : formatEvidenceLabel({ clusterName, datacenter }),
          counts.completed,
          counts.interrupted,
          renderTimeCell(counts.firstAt),
          renderTimeCell(counts.lastAt),
        ],
    )
    .filter((row) => row !== undefined);
}

export const renderDisclosuresSection = ({ disclosures }: EvidenceReport): Markup =>
  renderTableSection({
    title: "Access to secrets",
    heads: ["By", "Action", "Datacenter", "Completed", "Interrupted", "First", "Last"],
    rows: disclosures.flatMap(toDisclosureRows),
    empty:
      "The audit log has no download, no value that was read or revealed, and no restore into another datacenter.",
    note: "A restore into another datacenter copies secrets there. An interrupted download may have sent secrets, too. The audit log has each entry.",
  });
