/** The names of the JSON fields and CSV columns that hold the text and the time, the preferred ones first. */
export const TEXT_FIELDS = ['message', 'msg', 'log', '@message', '_raw'];
export const TIME_FIELDS = ['@timestamp', 'timestamp', 'time', '_time', 'date'];
