// The parts of Asio that are not templates. They are compiled here once; every other file sees only
// their declarations (BOOST_ASIO_SEPARATE_COMPILATION).

#include <boost/asio/impl/src.hpp>
#include <boost/asio/ssl/impl/src.hpp>
