import panes from "#app/_ui/layout/two-panes.module.css";
import { formatNumber } from "#app/_ui/text/format.ts";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { describeDifferenceFolder, formatFolderChangeCounts } from "../../_lib/difference-text.ts";
import { countFolderRows, type DifferenceListEntry } from "../../_lib/entries.ts";
import css from "./panel.module.css";

type Props = {
  entry: Extract<DifferenceListEntry, { type: "folder" | "section" }>;
  groups: readonly DifferenceGroup[];
};
type Summary = { title: string; counts: string; lines: { name: string; note: string }[]; total: number };

const linesMax = 100;

function summarizeFolderOrSection({ entry, groups }: Props): Summary {
  if (entry.type === "section") {
    const { title, folders } = entry.section;
    const lines = folders.map((folder) => ({ name: folder.title, note: describeDifferenceFolder(folder) }));
    return {
      title,
      counts: formatCountWithNoun(countFolderRows(folders), "difference"),
      lines,
      total: folders.length,
    };
  }
  const { folder, rows } = entry;
  const names = rows.slice(0, linesMax).map(({ label }) => label);
  // One old password matters more than the hundred missing keys that sort before it.
  const firstKeys = (folder.count === folder.size && groups[folder.groupId ?? -1]?.firstKeys) || [];
  const lines = [...new Set([...firstKeys, ...names])].map((name) => ({ name, note: "" }));
  return { title: folder.title, counts: formatFolderChangeCounts(folder), lines, total: folder.count };
}

/** The counts and first names of a folder, or the folders of a section. */
export function DifferenceFolderPane(props: Props) {
  const { title, counts, lines, total } = summarizeFolderOrSection(props);
  const visibleLines = lines.slice(0, linesMax);
  return (
    <>
      <div className={panes.head}>
        <h2 className={`${panes.title} ${css.name}`}>
          {title.endsWith("/") ? <KeyNameText text={title} className="" dimsFolder /> : title}
        </h2>
        <span className="t2 tn">{counts}</span>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <ul className={`${css.body} ${css.names}`} aria-label="Contents" tabIndex={0}>
        {visibleLines.map(({ name, note }, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a folder can be in a section twice
          <li key={position} className="row between">
            <KeyNameText text={name} dimsFolder /> <span className={css.word}>{note}</span>
          </li>
        ))}
        {total > visibleLines.length && (
          <li className="t3 fs12">and {formatNumber(total - visibleLines.length)} more</li>
        )}
      </ul>
    </>
  );
}
