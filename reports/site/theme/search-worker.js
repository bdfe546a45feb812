// Runs the theme's own search, whose address follows the "?", and moves the notes on releases behind all other pages.
const isReleaseNote = (sections) => /(^|\/)(upgrade|changelog)\.html/.test(sections[0].location);
const post = self.postMessage.bind(self);

self.postMessage = (message) => {
  message.data?.items?.sort((one, other) => isReleaseNote(one) - isReleaseNote(other));
  post(message);
};
importScripts(decodeURIComponent(location.search.slice(1)));
