/** A line of `snapkeep doctor`. */
export type Finding = { name: string; result: "pass" | "warning" | "block"; text: string };
