import { ALARM_KB, firstFrames } from './scripts/first-frame.mjs';

const [largest] = firstFrames('dist');

export default [
  {
    name: `First frame of the largest lesson (${largest.name})`,
    path: largest.paths,
    gzip: true,
    limit: `${ALARM_KB} kB`,
  },
];
