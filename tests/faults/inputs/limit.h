#define BAD 99
