"use client";
import { Menu } from "@mantine/core";
import { createContext, type ReactNode, useContext } from "react";

const Version = createContext("");

/** Only the server knows the commit of its build. */
export function VersionProvider({ version, children }: { version: string; children: ReactNode }) {
  return <Version value={version}>{children}</Version>;
}

export function VersionNote() {
  return <Menu.Label>Snapkeep {useContext(Version)}</Menu.Label>;
}
