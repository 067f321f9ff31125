"use client";
import { lazy, type ReactNode, useEffect, useRef, useState } from "react";
import { PatternField } from "#app/_ui/controls/pattern-field.tsx";
import { LazyContent, LazyControl } from "#app/_ui/layout/lazy.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { type InView, PartialRestoreBar, prefixOfPattern } from "#app/(console)/recoveries/index.ts";
import type { KeyChild, KeyEntry } from "#core/inspect/contents/contract.ts";
import { countOf } from "#core/kernel/words.ts";
import { IndexingNote } from "./indexing-note.tsx";
import { ancestorsOf, opensOf } from "./key-path.ts";
import { KeyTree } from "./key-tree.tsx";
import css from "./keys.module.css";
import { keyRowId } from "./tree-rows.ts";
import type { ContentsUrl } from "./use-contents-url.ts";
import { useTree } from "./use-tree.ts";

// Loaded on demand.
const KeySearch = lazy(() => import("./key-search.tsx").then((module) => ({ default: module.KeySearch })));
const ValuePanel = lazy(() => import("./value-panel.tsx").then((module) => ({ default: module.ValuePanel })));
const FolderDownload = lazy(() =>
  import("./folder-download.tsx").then((module) => ({ default: module.FolderDownload })),
);

type Props = {
  id: string;
  url: ContentsUrl;
  wide: boolean;
  onWide: (wide: boolean) => void;
};

/** The keys of the snapshot as the folders that their slashes make, a field to find some, and a value below. */
export function KvPanel({ id, url, wide, onWide }: Props) {
  const [atFirst] = useState(() => [
    ...opensOf(url.prefix ?? ""),
    ...(url.keyId === null ? [] : ancestorsOf(url.keyId)),
  ]);
  const tree = useTree(id, atFirst);
  const { keyId } = url;
  // Also opens the target of the Back button and of links within the page.
  const seen = useRef(keyId);
  useEffect(() => {
    if (keyId === null || seen.current === keyId) return;
    seen.current = keyId;
    tree.openAll(ancestorsOf(keyId));
  });
  const [searched, setSearched] = useState<KeyEntry | null>(null);
  const [folder, setFolder] = useState<KeyChild | null>(null);
  const row = tree.rows.find((one) => keyId !== null && one.id === keyRowId(keyId));
  const entry = row?.type === "child" ? row.child.entry : searched?.keyId === keyId ? searched : null;
  return (
    <Panel className={css.panel} data-wide={(wide && keyId !== null) || undefined}>
      <PanelHeader
        title="Keys"
        sub={
          tree.totals === undefined
            ? undefined
            : `${countOf(tree.totals.keys, "key")}, ${formatBytes(tree.totals.valueBytes)} of values`
        }
      />
      <div className={css.field}>
        <PatternField
          label="Prefix or pattern"
          placeholder="Prefix or pattern, e.g. checkout/*"
          value={url.pattern}
          onChange={url.search}
        />
      </div>
      {url.pattern !== "" ? (
        <LazyContent fallback={<SkeletonList rows={11} height={28} />}>
          <KeySearch
            key={url.pattern}
            id={id}
            pattern={url.pattern}
            keys={tree.totals?.keys ?? null}
            selected={keyId}
            onSelect={(found) => {
              setSearched(found);
              url.showKey(found.keyId);
            }}
          />
        </LazyContent>
      ) : (
        <TreeArea tree={tree}>
          <KeyTree
            label="Keys"
            rows={tree.rows}
            selected={keyId}
            onSelect={({ child }) => {
              setFolder(null);
              url.showKey(child.path.keyId);
            }}
            onOpen={({ child }, open) => {
              setFolder(child);
              tree.setOpen(child.path.keyId, open);
              url.showFolder(open ? child.path.keyId : null);
            }}
            onMore={({ prefix, cursor }) => tree.loadMore(prefix, cursor)}
          />
        </TreeArea>
      )}
      {keyId !== null && (
        <LazyControl fallback={<div className={css.value} />}>
          <ValuePanel
            key={keyId}
            id={id}
            keyId={keyId}
            entry={entry}
            wide={wide}
            onWide={onWide}
            onClose={() => url.showKey(null)}
            onSession={(session) => url.showTable("session", session)}
          />
        </LazyControl>
      )}
      <SelectionBar id={id} inView={inViewOf(url.pattern, folder, entry)} />
    </Panel>
  );
}

/** What was selected last. A search for a prefix means all keys with it, until one of them is opened. */
function inViewOf(pattern: string, folder: KeyChild | null, entry: KeyEntry | null): InView | null {
  if (pattern === "" && folder !== null) return { type: "folder", child: folder };
  if (entry !== null) return { type: "key", entry };
  const prefix = pattern === "" ? null : prefixOfPattern(pattern);
  return prefix === null ? null : { type: "prefix", prefix };
}

function SelectionBar({ id, inView }: { id: string; inView: InView | null }) {
  if (inView === null) return null;
  return (
    <LazyControl>
      <PartialRestoreBar id={id} inView={inView}>
        <FolderDownload id={id} inView={inView} />
      </PartialRestoreBar>
    </LazyControl>
  );
}

type AreaProps = { tree: ReturnType<typeof useTree>; children: ReactNode };

function TreeArea({ tree, children }: AreaProps) {
  if (tree.totals === undefined && tree.error !== null) {
    return (
      <div className={css.message}>
        <ErrorNote title="Could not load keys." error={tree.error}>
          <button type="button" className="link" onClick={tree.retry}>
            Try again
          </button>
        </ErrorNote>
      </div>
    );
  }
  if (tree.totals === undefined) {
    return (
      <div className={css.message} aria-busy="true">
        <IndexingNote />
        <SkeletonList rows={11} height={28} />
      </div>
    );
  }
  if (tree.totals.keys === 0) {
    return (
      <div className={css.message}>
        <p className="t3">This snapshot has no keys.</p>
      </div>
    );
  }
  return children;
}
