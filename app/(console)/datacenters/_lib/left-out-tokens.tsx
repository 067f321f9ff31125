"use client";

import { createContext, type ReactNode, useContext, useState } from "react";

type LeftOutTokens = { accessorIds: readonly string[]; toggle: (accessorId: string) => void };

const Context = createContext<LeftOutTokens>({ accessorIds: [], toggle: () => undefined });

/** A token that the user has deselected stays out of the plan of every button on the page. */
export function LeftOutTokensProvider({ children }: { children: ReactNode }) {
  const [accessorIds, setAccessorIds] = useState<readonly string[]>([]);
  const toggleLeftOutToken = (accessorId: string) =>
    setAccessorIds((ids) =>
      ids.includes(accessorId) ? ids.filter((id) => id !== accessorId) : [...ids, accessorId],
    );
  return <Context value={{ accessorIds, toggle: toggleLeftOutToken }}>{children}</Context>;
}

export const useLeftOutTokens = (): LeftOutTokens => useContext(Context);
