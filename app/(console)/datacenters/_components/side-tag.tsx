import css from "./split.module.css";

/** Marks the snapshot before the selected change, or the first one that includes it. */
export function SideTag({ side }: { side: "Before" | "After" }) {
  return <span className={css.sideTag}>{side}</span>;
}
