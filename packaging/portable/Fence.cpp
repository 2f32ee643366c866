// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the host's libraries out of a program of the archive (rtld-audit(7)). They are made for another C
// library, and could crash in this one. Modules of NSS, gconv, OpenSSL, Kerberos, GIO and Qt, and drivers of
// OpenGL, then look as if they were not installed.
//
// It calls no function, or the loader would map a second C library for it.
#include <link.h>

namespace {

bool beginsWith(const char* text, const char* part)
{
    for (; *part != '\0'; ++text, ++part) {
        if (*text != *part)
            return false;
    }
    return true;
}

bool contains(const char* text, const char* part)
{
    for (; *text != '\0'; ++text) {
        if (beginsWith(text, part))
            return true;
    }
    return false;
}

} // namespace

// NOLINTBEGIN(readability-*): <link.h> declares them
unsigned int la_version(unsigned int version)
{
    return version;
}

/// The loader asks first with the name that was requested, and then with each path that it would try.
char* la_objsearch(const char* name, uintptr_t* /*cookie*/, unsigned int /*flag*/)
{
    return !contains(name, "/") || contains(name, "/libexec/dsmsg/") ? const_cast<char*>(name) : nullptr;
}
// NOLINTEND(readability-*)
