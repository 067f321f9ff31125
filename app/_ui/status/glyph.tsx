import type { Icon } from "@tabler/icons-react";
import css from "./state.module.css";
import type { UiTone } from "./states.ts";

/** A colored square with an icon. The text beside it has to say the same. */
export function Glyph({
  tone,
  icon: Picture,
  size = "md",
}: {
  tone: UiTone;
  icon: Icon;
  size?: "md" | "lg";
}) {
  return (
    <span className={css.glyph} data-tone={tone} data-size={size}>
      <Picture aria-hidden className={tone === "run" ? "spin" : undefined} />
    </span>
  );
}
