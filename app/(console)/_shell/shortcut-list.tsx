"use client";
import { Modal } from "@mantine/core";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";

type Shortcut = { keys: readonly string[]; does: string; join?: string };

const groups: { title: string; shortcuts: readonly Shortcut[] }[] = [
  {
    title: "Everywhere",
    shortcuts: [
      { keys: ["Ctrl", "K"], does: "Search snapshots, keys, datacenters and pages" },
      { keys: ["g", "o"], join: "then", does: "Go to overview" },
      { keys: ["g", "s"], join: "then", does: "Go to snapshots" },
      { keys: ["g", "r"], join: "then", does: "Go to restores" },
      { keys: ["g", "a"], join: "then", does: "Go to audit log" },
      { keys: ["/"], does: "Filter the list" },
      { keys: ["Esc"], does: "Close dialog or panel" },
      { keys: ["?"], does: "Show keyboard shortcuts" },
    ],
  },
  {
    title: "Audit log",
    shortcuts: [
      { keys: ["j", "k"], does: "Move down and up" },
      { keys: ["Enter"], does: "Open the entry" },
      { keys: ["[", "]"], does: "Newer or older entry" },
    ],
  },
  {
    title: "Snapshots",
    shortcuts: [
      { keys: ["t"], does: "Take snapshot" },
      { keys: ["j", "k"], does: "Move down and up" },
      { keys: ["x"], does: "Select" },
      { keys: ["Enter"], does: "Open" },
    ],
  },
];

export function ShortcutList({ opened, onClose }: DialogProps) {
  return (
    <Modal opened={opened} onClose={onClose} title="Keyboard shortcuts" size={480}>
      <div className="stack gap16">
        {groups.map((group) => (
          <section key={group.title}>
            <h3 className="fs12 med t2" style={{ marginBottom: 4 }}>
              {group.title}
            </h3>
            <FactList
              facts={group.shortcuts.map((shortcut) => ({
                key: shortcut.does,
                label: shortcut.does,
                value: <Keys shortcut={shortcut} />,
              }))}
            />
          </section>
        ))}
        <p className="t3 fs12">Restoring and deleting have no shortcuts.</p>
      </div>
    </Modal>
  );
}

function Keys({ shortcut }: { shortcut: Shortcut }) {
  return (
    <span className="row" style={{ justifyContent: "flex-end", gap: 4 }}>
      {shortcut.keys.map((key, index) => (
        <span key={key} className="row gap4">
          {index > 0 && shortcut.join !== undefined && <span className="t3 fs12">{shortcut.join}</span>}
          <kbd>{key}</kbd>
        </span>
      ))}
    </span>
  );
}
