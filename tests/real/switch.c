/* For LD_PRELOAD: switches the site in FOLDER at the worst moment, just before nginx opens a stylesheet. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
  va_end(rest);
  if (strstr(path, ".css")) rename(FOLDER "/next", FOLDER "/current");
  return openat(AT_FDCWD, path, flags, mode);
}
