// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where tests find files and programs. Only Paths.cpp is compiled with these paths, so that all other objects
// are the same in every clone, and come from the compiler's cache.
#pragma once

#include <QString>

namespace dsmsg::test {

/// `path` begins at the root of the sources.
QString sourcePath(QAnyStringView path);
/// `path` begins at the root of the build.
QString buildPath(QAnyStringView path);
QString programPath(QAnyStringView name);

} // namespace dsmsg::test
