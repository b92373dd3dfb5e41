// A corner of a box. The shared cube says which corner, and the record gives the box's size and place.

layout(location = 0) in vec4 side;
layout(location = 1) in vec4 inset;
layout(location = 2) in vec4 normal;
layout(location = 3) in vec3 at;
layout(location = 4) in vec3 size;
layout(location = 5) in float chamfer;
layout(location = 6) in vec4 turn;
layout(location = 7) in vec4 look;

void main() {
    vec3 corner = at + turned(turn, side.xyz * (size * vec3(0.5, 1.0, 0.5) - inset.xyz * chamfer));
    vec3 within = turned(turn, vec3(side.x, 2.0 * side.y - 1.0, side.z));
    float edge = step(1.2, dot(abs(normal.xyz), vec3(1.0)));
    paint(corner, turned(turn, normal.xyz), material_of(look), within, edge);
    on_face = side.xz;
    color *= 1.0 - look.z * (1.0 - side.y);
    dim(at);
#ifdef MIRROR
    // This high up, the reflection has faded completely, so the box collapses to a point.
    if (at.y > 0.5 * eye.position.w) gl_Position = vec4(0.0, 0.0, 0.0, 1.0);
#endif
}
