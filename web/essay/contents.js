// Marks the section that is being read in the table of contents. The figures need no script of ours.

const links = [...document.querySelectorAll('.contents a')];

const observer = new IntersectionObserver((entries) => {
  const current = entries.find((entry) => entry.isIntersecting)?.target.id;
  if (current) for (const link of links) link.ariaCurrent = link.getAttribute('href') === `#${current}` ? 'location' : null;
}, { rootMargin: '-40% 0px -59%' });

for (const section of document.querySelectorAll('main section')) observer.observe(section);
