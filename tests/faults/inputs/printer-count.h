#define PAGES 2
