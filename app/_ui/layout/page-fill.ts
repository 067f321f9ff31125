import css from "./page-fill.module.css";

/** The class of the panel that fills the remaining height and scrolls its table. */
export const pageFill: string = css.fill ?? "";
