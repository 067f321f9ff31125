/** Tells the server in which time zone it renders a browser's pages. Without it, that is UTC. */
export const zoneCookie = "snapkeep-zone";
