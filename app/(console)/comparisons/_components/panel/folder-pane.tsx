import panes from "#app/_ui/layout/two-panes.module.css";
import { formatNumber } from "#app/_ui/text/format.ts";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { describeDifferenceFolder, formatFolderChangeCounts } from "../../_lib/difference-text.ts";
import {
  arrangeFolders,
  countFolderRows,
  type DifferenceListEntry,
  type ListedFolder,
} from "../../_lib/entries.ts";
import css from "./panel.module.css";
import type { DifferenceEntriesState } from "./use-entries.ts";

type Props = {
  entry: Extract<DifferenceListEntry, { type: "folder" | "section" }>;
  groups: readonly DifferenceGroup[];
  listRows: DifferenceEntriesState["listRows"];
};
type Summary = { title: string; counts: string; lines: { name: string; note: string }[]; total: number };

const linesMax = 100;

const describeSubfolder = (folder: ListedFolder) => ({
  name: folder.title,
  note: describeDifferenceFolder(folder),
});

function summarizeFolderOrSection({ entry, groups, listRows }: Props): Summary {
  if (entry.type === "section") {
    const { title, folders } = entry.section;
    const lines = arrangeFolders(folders).map(describeSubfolder);
    return {
      title,
      counts: formatCountWithNoun(countFolderRows(folders), "difference"),
      lines,
      total: lines.length,
    };
  }
  const { title, parts, ownParts, subfolders } = entry.folder;
  const names = ownParts.flatMap((part) => [
    // One old password matters more than the hundred missing keys that sort before it.
    ...((part.count === part.size && groups[part.groupId ?? -1]?.firstKeys) || []),
    ...listRows(part)
      .slice(0, linesMax)
      .map(({ label }) => label),
  ]);
  return {
    title,
    counts: formatFolderChangeCounts(parts),
    lines: [...subfolders.map(describeSubfolder), ...[...new Set(names)].map((name) => ({ name, note: "" }))],
    total: subfolders.length + countFolderRows(ownParts),
  };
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
      <ul className={`focus-inside ${css.body} ${css.names}`} aria-label="Contents" tabIndex={0}>
        {visibleLines.map(({ name, note }, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a folder can be in a section twice
          <li key={position} className="row between">
            <KeyNameText text={name} className="" charsMax={1_000} dimsFolder />{" "}
            <span className={css.word}>{note}</span>
          </li>
        ))}
        {total > visibleLines.length && (
          <li className="t3 fs12">and {formatNumber(total - visibleLines.length)} more</li>
        )}
      </ul>
    </>
  );
}
