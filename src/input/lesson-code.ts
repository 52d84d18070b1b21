/** Whether the scenario id in a URL is a whole lesson in link encoding, such as `z.CODE`. */
export function isLessonCode(id: string): boolean {
  return /^\w\.[\w-]*$/.test(id);
}
