export const OPTIONS_HELP: string;
