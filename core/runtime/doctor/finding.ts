/** A line of `snapkeep doctor`. */
export type DoctorFinding = { name: string; result: "pass" | "warning" | "block"; text: string };
