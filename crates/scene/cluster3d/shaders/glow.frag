in vec4 shape;
in vec4 color;

out vec4 pixel;

void main() {
    float radius = min(1.5, min(shape.z, shape.w));
    vec2 beyond = abs(shape.xy) - shape.zw + radius;
    float away = length(max(beyond, 0.0)) + min(max(beyond.x, beyond.y), 0.0) - radius;
    float alpha = color.a / (1.0 + exp(2.4 * away)) * (1.0 - smoothstep(1.2, 2.2, away));
    // A transparent canvas must not show where it ends.
    vec2 inside = smoothstep(0.0, 0.16, 1.0 - abs(gl_FragCoord.xy / eye.half_size.xy - 1.0));
    alpha *= max(paints.background.a, inside.x * inside.y);
    // A little noise prevents bands in the dark gradients.
    float noise = fract(52.9829189 * fract(dot(gl_FragCoord.xy, vec2(0.06711056, 0.00583715)))) - 0.5;
    pixel = vec4(min(color.rgb * alpha + noise * min(alpha, 1.0 / 255.0), alpha), alpha);
}
