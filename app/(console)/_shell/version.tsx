"use client";
import { createContext, type ReactNode, useContext } from "react";
import popup from "#app/_ui/popups/popup.module.css";

const Version = createContext("");

/** Only the server knows the commit of its build. */
export function VersionProvider({ version, children }: { version: string; children: ReactNode }) {
  return <Version value={version}>{children}</Version>;
}

export function VersionNote() {
  return <div className={popup.note}>Snapkeep {useContext(Version)}</div>;
}
